#!/usr/bin/env php
<?php
/**
 * AsyncAws, the client of Symfony's messenger, over the query protocol.
 *
 *     async_aws.php URL [URL ...]
 *
 * Debian's packages `php-async-aws-sqs` and `php-curl` have all that it needs.
 */

declare(strict_types=1);

use AsyncAws\Core\Configuration;
use AsyncAws\Core\Exception\Http\ClientException;
use AsyncAws\Core\Result;
use AsyncAws\Sqs\Enum\QueueAttributeName;
use AsyncAws\Sqs\SqsClient;

require 'AsyncAws/Sqs/autoload.php';

/** A client of a node; any number will do, also if there are fewer nodes. */
function node(int $number): SqsClient
{
    $endpoints = array_slice($_SERVER['argv'], 1);
    return new SqsClient(
        Configuration::create([
            'endpoint' => $endpoints[$number % count($endpoints)],
            'region' => 'us-east-1',
            'accessKeyId' => 'test',
            'accessKeySecret' => 'test',
        ]),
    );
}

function queue(string $stem, array $attributes = []): string
{
    $end = isset($attributes['FifoQueue']) ? '.fifo' : '';
    $name = "php-$stem-" . bin2hex(random_bytes(4)) . $end;
    return node(0)
        ->createQueue(['QueueName' => $name, 'Attributes' => $attributes])
        ->getQueueUrl();
}

function equal(mixed $found, mixed $expected, string $what): void
{
    if ($found != $expected) {
        throw new Exception(
            "$what: " . var_export($found, true) . ', not ' . var_export($expected, true),
        );
    }
}

/** Polls until so many messages have come; with none for a whole poll it fails. */
function receive(SqsClient $sqs, string $url, int $count): array
{
    $messages = [];
    while (count($messages) < $count) {
        $some = $sqs
            ->receiveMessage([
                'QueueUrl' => $url,
                'MaxNumberOfMessages' => 10,
                'WaitTimeSeconds' => 5,
                'AttributeNames' => ['All'],
                'MessageAttributeNames' => ['All'],
            ])
            ->getMessages();
        equal(count($some) > 0, true, 'messages after ' . count($messages) . " of $count");
        array_push($messages, ...$some);
    }
    equal(count($messages), $count, 'messages');
    return $messages;
}

function attributes_arrive(): void
{
    $url = queue('attributes');
    $body = "Grüße, 世界 🦀 <&>\r\n";
    $sent = node(0)->sendMessage([
        'QueueUrl' => $url,
        'MessageBody' => $body,
        'MessageAttributes' => [
            'text' => ['DataType' => 'String', 'StringValue' => 'blue & green'],
            'bytes' => ['DataType' => 'Binary', 'BinaryValue' => "\0\xff\x7f"],
        ],
    ]);
    equal($sent->getMD5OfMessageBody(), md5($body), 'MD5');
    [$message] = receive(node(1), $url, 1);
    equal(
        [$message->getMessageId(), $message->getBody()],
        [$sent->getMessageId(), $body],
        'message',
    );
    $attributes = $message->getMessageAttributes();
    equal($attributes['text']->getStringValue(), 'blue & green', 'text');
    equal($attributes['bytes']->getBinaryValue(), "\0\xff\x7f", 'bytes');
    node(2)
        ->deleteMessage(['QueueUrl' => $url, 'ReceiptHandle' => $message->getReceiptHandle()])
        ->resolve();
    $counts = [QueueAttributeName::APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE];
    $left = node(0)
        ->getQueueAttributes(['QueueUrl' => $url, 'AttributeNames' => $counts])
        ->getAttributes();
    equal($left, [$counts[0] => '0'], 'messages left');
}

/** Nothing waits until a result is read: a poll and the calls that end it run together. */
function calls_run_together(): void
{
    $url = queue('together');
    $receiver = node(1);
    $poll = $receiver->receiveMessage(['QueueUrl' => $url, 'WaitTimeSeconds' => 20]);
    equal($poll->resolve(1.0), false, 'end of a poll of an empty queue');
    $sender = node(0);
    $sends = [];
    for ($i = 0; $i < 20; $i++) {
        $sends[] = $sender->sendMessage(['QueueUrl' => $url, 'MessageBody' => "m$i"]);
    }
    $done = 0;
    foreach (Result::wait($sends, 10.0) as $result) {
        $result->resolve();
        $done++;
    }
    equal($done, 20, 'messages sent');
    $first = iterator_to_array($poll->getMessages(), false);
    equal(count($first), 1, 'messages that ended the poll');
    $bodies = array_map(fn($message) => $message->getBody(), [
        ...$first,
        ...receive(node(2), $url, 19),
    ]);
    sort($bodies, SORT_NATURAL);
    equal($bodies, array_map(fn($i) => "m$i", range(0, 19)), 'messages');
}

function groups_keep_their_order(): void
{
    $url = queue('order', ['FifoQueue' => 'true', 'ContentBasedDeduplication' => 'true']);
    $entries = array_map(
        fn($i) => ['Id' => "i$i", 'MessageBody' => "m$i", 'MessageGroupId' => 'one'],
        range(0, 9),
    );
    foreach ([1, 2] as $_) {
        $sent = node(0)->sendMessageBatch(['QueueUrl' => $url, 'Entries' => $entries]);
        equal([count($sent->getSuccessful()), $sent->getFailed()], [10, []], 'batch');
    }
    $bodies = array_map(fn($message) => $message->getBody(), receive(node(1), $url, 10));
    equal($bodies, array_column($entries, 'MessageBody'), 'order');
}

function errors_have_codes(): void
{
    try {
        node(0)
            ->getQueueUrl(['QueueName' => 'php-missing'])
            ->resolve();
    } catch (ClientException $error) {
        equal($error->getAwsCode(), 'AWS.SimpleQueueService.NonExistentQueue', 'code');
        equal($error->getAwsType(), 'Sender', 'type');
        return;
    }
    throw new Exception('a missing queue has a URL');
}

$checks = [
    'attributes_arrive',
    'calls_run_together',
    'groups_keep_their_order',
    'errors_have_codes',
];
foreach ($checks as $check) {
    $check();
    echo "ok   $check\n";
}
