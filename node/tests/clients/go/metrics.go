// The calls that KEDA's CloudWatch scaler and Grafana's data source make, on the live metrics of two
// queues. Both use this SDK, which speaks Smithy RPC v2 with CBOR.
//
//	metrics URL [URL ...]
package main

import (
	"context"
	"fmt"
	"log"
	"maps"
	"os"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatch"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatch/types"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

const (
	visible = "ApproximateNumberOfMessagesVisible"
	search  = `SEARCH('{"AWS/SQS","QueueName"} MetricName="` + visible + `"', 'Sum'`
)

type values = map[string]float64

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Minute)
	defer cancel()
	key := os.Getenv("MILLRACE_ROOT_ACCESS_KEY_ID")
	secret := os.Getenv("MILLRACE_ROOT_SECRET_ACCESS_KEY")
	config := aws.Config{
		BaseEndpoint: &os.Args[1],
		Region:       "us-east-1",
		Credentials:  credentials.NewStaticCredentialsProvider(key, secret, ""),
	}
	queues, client := sqs.NewFromConfig(config), cloudwatch.NewFromConfig(config)
	for name, length := range map[string]int{"jobs": 3, "mail": 2} {
		url := must(queues.CreateQueue(ctx, &sqs.CreateQueueInput{QueueName: &name})).QueueUrl
		for range length {
			must(queues.SendMessage(ctx, &sqs.SendMessageInput{QueueUrl: url, MessageBody: &name}))
		}
	}
	metric := &types.Metric{
		Namespace:  aws.String("AWS/SQS"),
		MetricName: aws.String(visible),
		Dimensions: []types.Dimension{{Name: aws.String("QueueName"), Value: aws.String("jobs")}},
	}
	keda(ctx, client, metric)
	grafana(ctx, client, metric)
	annotations(ctx, client, metric)
	fmt.Println("the calls of KEDA and Grafana are served")
}

func keda(ctx context.Context, client *cloudwatch.Client, metric *types.Metric) {
	id, period := aws.String("q"), aws.Int32(10)
	stat := &types.MetricStat{Metric: metric, Period: period, Stat: aws.String("Sum"), Unit: "Count"}
	query := types.MetricDataQuery{Id: id, MetricStat: stat}
	await(ctx, client, query, types.ScanByTimestampDescending, values{visible: 3})
	total := aws.String("SUM(" + search + "))")
	query = types.MetricDataQuery{Id: id, Expression: total, Period: period}
	await(ctx, client, query, types.ScanByTimestampDescending, values{"q": 5})
}

func grafana(ctx context.Context, client *cloudwatch.Client, metric *types.Metric) {
	query := types.MetricDataQuery{
		Id:         aws.String("queryA"),
		Expression: aws.String("REMOVE_EMPTY(" + search + ", 60))"),
		Label:      aws.String("${LABEL}|&|${PROP('Dim.QueueName')}"),
	}
	expected := values{"jobs|&|jobs": 3, "mail|&|mail": 2}
	await(ctx, client, query, types.ScanByTimestampAscending, expected)
	listed := must(client.ListMetrics(ctx, &cloudwatch.ListMetricsInput{
		Namespace:  metric.Namespace,
		MetricName: metric.MetricName,
		Dimensions: []types.DimensionFilter{{Name: aws.String("QueueName")}},
	}))
	expect(len(listed.Metrics) == 2, "metrics", listed)
}

// Grafana marks the history of a metric's alarms in its graphs.
func annotations(ctx context.Context, client *cloudwatch.Client, metric *types.Metric) {
	name, period, limit := aws.String("backlog"), aws.Int32(60), aws.Int32(100)
	must(client.PutMetricAlarm(ctx, &cloudwatch.PutMetricAlarmInput{
		Namespace: metric.Namespace, MetricName: metric.MetricName, Dimensions: metric.Dimensions,
		AlarmName: name, Statistic: "Sum", Period: period, EvaluationPeriods: aws.Int32(1),
		ComparisonOperator: "GreaterThanThreshold", Threshold: aws.Float64(0.1),
	}))
	byName := &cloudwatch.DescribeAlarmsInput{AlarmNamePrefix: name, MaxRecords: limit}
	alarms := must(client.DescribeAlarms(ctx, byName)).MetricAlarms
	expect(len(alarms) == 1 && *alarms[0].Threshold == 0.1, "alarms by name", alarms)
	alarms = must(client.DescribeAlarmsForMetric(ctx, &cloudwatch.DescribeAlarmsForMetricInput{
		Namespace: metric.Namespace, MetricName: metric.MetricName, Dimensions: metric.Dimensions,
		Statistic: "Sum", Period: period,
	})).MetricAlarms
	expect(len(alarms) == 1, "alarms by metric", alarms)
	start, end := time.Now().Add(-time.Hour), time.Now().Add(time.Hour)
	items := must(client.DescribeAlarmHistory(ctx, &cloudwatch.DescribeAlarmHistoryInput{
		AlarmName: name, StartDate: &start, EndDate: &end, MaxRecords: limit,
	})).AlarmHistoryItems
	expect(len(items) > 0 && time.Since(*items[0].Timestamp).Abs() < time.Hour, "history", items)
}

// Polls until the newest value of each label is the expected one, or the context ends.
func await(
	ctx context.Context, client *cloudwatch.Client,
	query types.MetricDataQuery, order types.ScanBy, expected values,
) {
	for ; ; time.Sleep(time.Second) {
		// KEDA asks for whole periods only.
		end := time.Now().Truncate(10 * time.Second)
		reply := must(client.GetMetricData(ctx, &cloudwatch.GetMetricDataInput{
			StartTime: aws.Time(end.Add(-5 * time.Minute)), EndTime: &end, ScanBy: order,
			MetricDataQueries: []types.MetricDataQuery{query},
			LabelOptions:      &types.LabelOptions{Timezone: aws.String("+0100")},
		}))
		newest := values{}
		for _, result := range reply.MetricDataResults {
			for index, at := range result.Timestamps {
				expect(at.Before(end) && at.UnixMilli()%10_000 == 0, "a period's start", at)
				if index == 0 || order == types.ScanByTimestampAscending {
					newest[*result.Label] = result.Values[index]
				}
			}
		}
		if maps.Equal(newest, expected) {
			return
		}
		log.Printf("waiting for %v: %v", expected, newest)
	}
}

func expect(holds bool, what string, found any) {
	if !holds {
		log.Fatalf("%s: %+v", what, found)
	}
}

func must[T any](value T, err error) T {
	expect(err == nil, "a call failed", err)
	return value
}
