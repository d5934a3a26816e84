// KEDA's scalers for SQS and CloudWatch, as its operator runs them: how many messages they see.
//
//	scaler URL [URL ...]
//
// `.ci/heavy-clients` builds it within KEDA's own module, so that KEDA's go.sum pins what it consists of.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"

	"github.com/kedacore/keda/v2/pkg/scalers"
	"github.com/kedacore/keda/v2/pkg/scalers/scalersconfig"
)

const (
	visible  = 5
	inFlight = 2
	delayed  = 3
)

func main() {
	endpoints := os.Args[1:]
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	client := sqs.New(sqs.Options{
		BaseEndpoint: &endpoints[0],
		Region:       "us-east-1",
		Credentials:  credentials.NewStaticCredentialsProvider("test", "test", ""),
	})
	name := aws.String(fmt.Sprintf("keda-%d", time.Now().UnixNano()))
	queue, err := client.CreateQueue(ctx, &sqs.CreateQueueInput{QueueName: name})
	check(err)
	url := *queue.QueueUrl
	settings := func(more map[string]string) map[string]string {
		all := map[string]string{
			"queueURL":    url,
			"awsEndpoint": endpoints[len(endpoints)-1],
			"awsRegion":   "us-east-1",
		}
		for name, value := range more {
			all[name] = value
		}
		return all
	}
	expect(ctx, "an empty queue", settings(nil), 0, false)

	send(ctx, client, url, visible+inFlight, 0)
	send(ctx, client, url, delayed, 900)
	for held := 0; held < inFlight; {
		receive := &sqs.ReceiveMessageInput{
			QueueUrl:            &url,
			MaxNumberOfMessages: int32(inFlight - held),
			WaitTimeSeconds:     5,
		}
		received, err := client.ReceiveMessage(ctx, receive)
		check(err)
		if len(received.Messages) == 0 {
			log.Fatalf("%d of %d messages came", held, inFlight)
		}
		held += len(received.Messages)
	}
	expect(ctx, "by default", settings(nil), visible+inFlight, true)
	onlyVisible := settings(map[string]string{"scaleOnInFlight": "false"})
	expect(ctx, "only what is visible", onlyVisible, visible, true)
	withDelayed := settings(map[string]string{"scaleOnDelayed": "true"})
	expect(ctx, "all", withDelayed, visible+inFlight+delayed, true)
	inactive := settings(map[string]string{"activationQueueLength": "7"})
	expect(ctx, "below activation", inactive, visible+inFlight, false)
	awaitMetric(ctx, endpoints[len(endpoints)-1], *name)

	_, err = client.DeleteQueue(ctx, &sqs.DeleteQueueInput{QueueUrl: &url})
	check(err)
	if length, _, err := scale(ctx, settings(nil)); err == nil {
		log.Fatalf("a deleted queue has the length %d", length)
	}
	fmt.Println("KEDA's scalers are served")
}

// Sends up to ten messages in one batch.
func send(ctx context.Context, client *sqs.Client, url string, count int, delaySeconds int32) {
	batch := &sqs.SendMessageBatchInput{QueueUrl: &url}
	for i := range count {
		entry := types.SendMessageBatchRequestEntry{
			Id:          aws.String(fmt.Sprint(i)),
			MessageBody: aws.String("work"),
		}
		entry.DelaySeconds = delaySeconds
		batch.Entries = append(batch.Entries, entry)
	}
	sent, err := client.SendMessageBatch(ctx, batch)
	check(err)
	if len(sent.Successful) != count {
		log.Fatalf("%d of %d messages were taken: %v", len(sent.Successful), count, sent.Failed)
	}
}

// The queue's length by a new scaler with these settings, and whether there is something to do.
func scale(ctx context.Context, settings map[string]string) (int64, bool, error) {
	scaler, err := scalers.NewAwsSqsQueueScaler(ctx, &scalersconfig.ScalerConfig{
		TriggerMetadata: settings,
		AuthParams:      map[string]string{"awsAccessKeyID": "test", "awsSecretAccessKey": "test"},
	})
	check(err)
	defer scaler.Close(ctx)
	metrics, active, err := scaler.GetMetricsAndActivity(ctx, "length")
	if err != nil {
		return 0, false, err
	}
	return metrics[0].Value.Value(), active, nil
}

func expect(ctx context.Context, what string, with map[string]string, length int64, active bool) {
	gotLength, gotActive, err := scale(ctx, with)
	check(err)
	if gotLength != length || gotActive != active {
		log.Fatalf("%s: length %d, active %v, not %d, %v", what, gotLength, gotActive, length, active)
	}
	fmt.Printf("ok   %s\n", what)
}

// Polls the CloudWatch scaler until it reports the queue's delayed messages, or the context ends.
func awaitMetric(ctx context.Context, endpoint string, queue string) {
	scaler, err := scalers.NewAwsCloudwatchScaler(ctx, &scalersconfig.ScalerConfig{
		TriggerMetadata: map[string]string{
			"awsEndpoint":       endpoint,
			"awsRegion":         "us-east-1",
			"namespace":         "AWS/SQS",
			"metricName":        "ApproximateNumberOfMessagesDelayed",
			"dimensionName":     "QueueName",
			"dimensionValue":    queue,
			"metricStatPeriod":  "10",
			"targetMetricValue": "1",
			"minMetricValue":    "0",
		},
		AuthParams: map[string]string{"awsAccessKeyID": "test", "awsSecretAccessKey": "test"},
	})
	check(err)
	defer scaler.Close(ctx)
	for ; ; time.Sleep(time.Second) {
		metrics, active, err := scaler.GetMetricsAndActivity(ctx, "length")
		check(err)
		if active && metrics[0].Value.MilliValue() == 1000*delayed {
			fmt.Println("ok   through CloudWatch")
			return
		}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
