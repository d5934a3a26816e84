// The first call of a new user of the SDK for Go: everything comes from the environment.
package main

import (
	"context"
	"fmt"
	"log"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

func main() {
	ctx := context.Background()
	settings, err := config.LoadDefaultConfig(ctx)
	check(err)
	client := sqs.NewFromConfig(settings)
	queue, err := client.CreateQueue(ctx, &sqs.CreateQueueInput{QueueName: aws.String("go")})
	check(err)
	message := &sqs.SendMessageInput{QueueUrl: queue.QueueUrl, MessageBody: aws.String("from Go")}
	_, err = client.SendMessage(ctx, message)
	check(err)
	receive := &sqs.ReceiveMessageInput{QueueUrl: queue.QueueUrl, WaitTimeSeconds: 5}
	received, err := client.ReceiveMessage(ctx, receive)
	check(err)
	fmt.Println(*received.Messages[0].Body)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
