//! Lambda's metrics for Prometheus. CloudWatch has those of single functions.

node_core::declare_metrics! {
    /// The metrics of Lambda.
    METRICS;

    INVOCATIONS: Counter One ["outcome"] "millrace_lambda_invocations_total"
        "Invocations by outcome: succeeded, failed, throttled, missing, not_run or lost.";
    RUNNING: Gauge One [] "millrace_lambda_invocations_running"
        "Invocations that this node has handed to runners. Take the sum over nodes.";
    WAITING: Gauge One [] "millrace_lambda_invocations_waiting"
        "Invocations that wait for a runner. Take the sum over nodes.";
    MESSAGES: Counter One ["source", "outcome"] "millrace_lambda_messages_total"
        "Messages of queues, records of streams and asynchronous invocations, by outcome: succeeded, failed, filtered or dropped.";
    RUNNERS: Gauge One [] "millrace_lambda_runners"
        "Runners that poll this node's coordinators. Take the maximum over nodes.";
}
