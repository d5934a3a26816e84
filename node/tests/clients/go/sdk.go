// What applications on the AWS SDK for Go rely on. The SDK itself compares the MD5 of bodies.
//
//	sdk URL [URL ...]
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"reflect"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"
)

var (
	run   = fmt.Sprintf("go-%d-", time.Now().UnixNano())
	nodes []*sqs.Client
)

func main() {
	for _, endpoint := range os.Args[1:] {
		nodes = append(nodes, sqs.New(sqs.Options{
			BaseEndpoint: &endpoint,
			Region:       "us-east-1",
			Credentials:  credentials.NewStaticCredentialsProvider("test", "test", ""),
		}))
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for _, check := range []struct {
		name string
		run  func(context.Context)
	}{
		{"attributes arrive", attributesArrive},
		{"each entry of a batch has its own result", batchesAreSplit},
		{"a cancelled poll takes no message with it", cancelledPollTakesNothing},
		{"queues are listed page by page", queuesAreListed},
		{"errors have types", errorsHaveTypes},
	} {
		began := time.Now()
		check.run(ctx)
		fmt.Printf("ok   %s (%.1f s)\n", check.name, time.Since(began).Seconds())
	}
}

func attributesArrive(ctx context.Context) {
	url := queue(ctx, "attributes")
	body := "Grüße, 世界 🦀 <&>\r\n"
	attributes := map[string]types.MessageAttributeValue{
		"text":   {DataType: aws.String("String"), StringValue: aws.String("blue & green")},
		"number": {DataType: aws.String("Number.float"), StringValue: aws.String("12.5")},
		"bytes":  {DataType: aws.String("Binary"), BinaryValue: []byte{0, 255, 127}},
	}
	send := &sqs.SendMessageInput{QueueUrl: &url, MessageBody: &body, MessageAttributes: attributes}
	sent := must(node(0).SendMessage(ctx, send))
	messages := receive(ctx, node(1), url, 1)
	equal(*messages[0].MessageId, *sent.MessageId, "message id")
	equal(*messages[0].Body, body, "body")
	equal(messages[0].MessageAttributes, attributes, "attributes")
	equal(messages[0].Attributes["ApproximateReceiveCount"], "1", "receives")
	deletion := &sqs.DeleteMessageInput{QueueUrl: &url, ReceiptHandle: messages[0].ReceiptHandle}
	must(node(2).DeleteMessage(ctx, deletion))
}

func batchesAreSplit(ctx context.Context) {
	url := queue(ctx, "batches")
	batch := &sqs.SendMessageBatchInput{QueueUrl: &url}
	for i := range 10 {
		entry := types.SendMessageBatchRequestEntry{
			Id:          aws.String(fmt.Sprint(i)),
			MessageBody: aws.String("work"),
		}
		batch.Entries = append(batch.Entries, entry)
	}
	batch.Entries[3].DelaySeconds = 901
	sent := must(node(0).SendMessageBatch(ctx, batch))
	equal(len(sent.Successful), 9, "messages sent")
	equal(len(sent.Failed), 1, "messages rejected")
	equal(*sent.Failed[0].Id, "3", "entry rejected")
	equal(sent.Failed[0].SenderFault, true, "sender's fault")

	deletion := &sqs.DeleteMessageBatchInput{QueueUrl: &url}
	for i, message := range receive(ctx, node(1), url, 9) {
		entry := types.DeleteMessageBatchRequestEntry{
			Id:            aws.String(fmt.Sprint(i)),
			ReceiptHandle: message.ReceiptHandle,
		}
		deletion.Entries = append(deletion.Entries, entry)
	}
	deleted := must(node(2).DeleteMessageBatch(ctx, deletion))
	equal(len(deleted.Successful), 9, "messages deleted")
}

func cancelledPollTakesNothing(ctx context.Context) {
	url := queue(ctx, "cancelled")
	poll, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	empty := &sqs.ReceiveMessageInput{QueueUrl: &url, WaitTimeSeconds: 20}
	_, err := node(1).ReceiveMessage(poll, empty)
	equal(errors.Is(err, context.DeadlineExceeded), true, "end of the poll's time")
	later := &sqs.SendMessageInput{QueueUrl: &url, MessageBody: aws.String("later")}
	must(node(0).SendMessage(ctx, later))
	receive(ctx, node(2), url, 1)
}

func queuesAreListed(ctx context.Context) {
	made := map[string]bool{}
	for i := range 5 {
		made[path(queue(ctx, fmt.Sprintf("page-%d", i)))] = true
	}
	list := &sqs.ListQueuesInput{QueueNamePrefix: aws.String(run + "page-"), MaxResults: aws.Int32(2)}
	pages, found := 0, map[string]bool{}
	for pager := sqs.NewListQueuesPaginator(node(1), list); pager.HasMorePages(); pages++ {
		for _, url := range must(pager.NextPage(ctx)).QueueUrls {
			found[path(url)] = true
		}
	}
	equal(found, made, "queues")
	equal(pages, 3, "pages")
}

func errorsHaveTypes(ctx context.Context) {
	_, err := node(0).GetQueueUrl(ctx, &sqs.GetQueueUrlInput{QueueName: aws.String(run + "missing")})
	var missing *types.QueueDoesNotExist
	equal(errors.As(err, &missing), true, fmt.Sprintf("QueueDoesNotExist (%v)", err))
	url := queue(ctx, "errors")
	remove := &sqs.DeleteMessageInput{QueueUrl: &url, ReceiptHandle: aws.String("wrong")}
	_, err = node(1).DeleteMessage(ctx, remove)
	var invalid *types.ReceiptHandleIsInvalid
	equal(errors.As(err, &invalid), true, fmt.Sprintf("ReceiptHandleIsInvalid (%v)", err))
}

// Any number will do, also if there are fewer nodes.
func node(number int) *sqs.Client {
	return nodes[number%len(nodes)]
}

func queue(ctx context.Context, stem string) string {
	create := &sqs.CreateQueueInput{QueueName: aws.String(run + stem)}
	return *must(node(0).CreateQueue(ctx, create)).QueueUrl
}

// A queue's URL without the node.
func path(url string) string {
	return url[strings.LastIndex(url, "/"):]
}

// Polls until so many messages have come; with none for a whole poll it fails.
func receive(ctx context.Context, client *sqs.Client, url string, count int) []types.Message {
	request := &sqs.ReceiveMessageInput{
		QueueUrl:                    &url,
		MaxNumberOfMessages:         10,
		WaitTimeSeconds:             5,
		MessageAttributeNames:       []string{"All"},
		MessageSystemAttributeNames: []types.MessageSystemAttributeName{"All"},
	}
	var messages []types.Message
	for len(messages) < count {
		some := must(client.ReceiveMessage(ctx, request)).Messages
		if len(some) == 0 {
			log.Fatalf("%d of %d messages came", len(messages), count)
		}
		messages = append(messages, some...)
	}
	equal(len(messages), count, "messages")
	return messages
}

func equal(found, expected any, what string) {
	if !reflect.DeepEqual(found, expected) {
		log.Fatalf("%s: %v, not %v", what, found, expected)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
