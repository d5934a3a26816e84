import com.amazonaws.services.dynamodbv2.AcquireLockOptions;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBLockClient;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBLockClientOptions;
import com.amazonaws.services.dynamodbv2.model.LockCurrentlyUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.kinesis.common.DdbTableConfig;
import software.amazon.kinesis.leases.Lease;
import software.amazon.kinesis.leases.dynamodb.DynamoDBLeaseRefresher;
import software.amazon.kinesis.leases.dynamodb.DynamoDBLeaseSerializer;
import software.amazon.kinesis.leases.dynamodb.TableCreatorCallback;
import software.amazon.kinesis.retrieval.kpl.ExtendedSequenceNumber;

/** The parts of the Kinesis Client Library that speak to DynamoDB: its leases and its locks. */
final class Leases {

    private static final int LEASES = 20;

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        String table = Nodes.name("leases");
        try (
            var one = nodes.client(0, DynamoDbAsyncClient.builder());
            var other = nodes.client(1, DynamoDbAsyncClient.builder());
            var locks = nodes.client(2, DynamoDbClient.builder())
        ) {
            var refresher = refresher(table, one);
            theTableIsMade(refresher);
            leasesAreListed(refresher, refresher(table, other));
            aLeaseGoesFromWorkerToWorker(refresher, refresher(table, other));
            oneClientHasTheLock(locks, table);
            locks.deleteTable(request -> request.tableName(table));
        }
        System.out.println("The Kinesis Client Library keeps its leases");
    }

    private static DynamoDBLeaseRefresher refresher(String table, DynamoDbAsyncClient client) {
        return new DynamoDBLeaseRefresher(
            table,
            client,
            new DynamoDBLeaseSerializer(),
            true,
            TableCreatorCallback.NOOP_TABLE_CREATOR_CALLBACK,
            Duration.ofSeconds(30),
            new DdbTableConfig().billingMode(BillingMode.PAY_PER_REQUEST),
            // Deletion protection and point-in-time recovery are off, as by default.
            false,
            false,
            List.of()
        );
    }

    private static void theTableIsMade(DynamoDBLeaseRefresher leases) throws Exception {
        Nodes.check(leases.createLeaseTableIfNotExists(), "the table was there before");
        Nodes.check(leases.waitUntilLeaseTableExists(1, 30), "there is no table");
        Nodes.equal(leases.createLeaseOwnerToLeaseKeyIndexIfNotExists(), "ACTIVE", "index");
        Nodes.check(leases.isLeaseTableEmpty(), "a new table has leases");
    }

    private static void leasesAreListed(DynamoDBLeaseRefresher one, DynamoDBLeaseRefresher other)
        throws Exception {
        for (int shard = 0; shard < LEASES; shard++) {
            var lease = new Lease();
            lease.leaseKey("shard-" + shard);
            lease.leaseCounter(0L);
            lease.ownerSwitchesSinceCheckpoint(0L);
            lease.checkpoint(ExtendedSequenceNumber.TRIM_HORIZON);
            lease.parentShardIds(Set.of("parent"));
            Nodes.check(one.createLeaseIfNotExists(lease), "the lease was there before");
            Nodes.check(!other.createLeaseIfNotExists(lease), "a lease was created twice");
        }
        Nodes.equal(other.listLeases().size(), LEASES, "leases");
        var pool = Executors.newFixedThreadPool(3);
        try {
            var found = one.listLeasesParallely(pool, 3).getKey();
            Nodes.equal(found.size(), LEASES, "leases in segments");
        } finally {
            pool.shutdown();
        }
    }

    private static void aLeaseGoesFromWorkerToWorker(
        DynamoDBLeaseRefresher one,
        DynamoDBLeaseRefresher other
    ) throws Exception {
        Lease lease = one.getLease("shard-3");
        Lease late = other.getLease("shard-3");
        Nodes.check(one.takeLease(lease, "first"), "a free lease was not taken");
        Nodes.check(!other.takeLease(late, "late"), "a lease was taken twice");
        Nodes.check(one.renewLease(lease) && one.updateLease(lease), "a lease was not renewed");
        var owned = other.listLeaseKeysForWorker("first");
        Nodes.equal(owned, List.of("shard-3"), "leases of a worker");
        Nodes.check(
            other.initiateGracefulLeaseHandoff(other.getLease("shard-3"), "second"),
            "a lease was not handed over"
        );
        Nodes.equal(one.getLease("shard-3").checkpointOwner(), "first", "owner of the checkpoint");
        Nodes.check(one.assignLease(one.getLease("shard-3"), "third"), "a lease was not assigned");
        Nodes.check(other.evictLease(other.getLease("shard-3")), "a lease was not evicted");
        Nodes.equal(one.getLease("shard-3").leaseOwner(), null, "owner of an evicted lease");
        one.deleteLease(lease);
        Nodes.equal(other.getLease("shard-3"), null, "a deleted lease");
    }

    private static void oneClientHasTheLock(DynamoDbClient client, String table) throws Exception {
        var leader = AcquireLockOptions.builder("Leader").withShouldSkipBlockingWait(true).build();
        try (
            var first = locks(client, table, "first");
            var second = locks(client, table, "second")
        ) {
            var lock = first.acquireLock(leader);
            try {
                second.acquireLock(leader);
                throw new AssertionError("two clients have the lock");
            } catch (LockCurrentlyUnavailableException expected) {
                lock.sendHeartBeat();
            }
            Nodes.check(first.releaseLock(lock), "the lock was not released");
            Nodes.equal(second.acquireLock(leader).getOwnerName(), "second", "owner of the lock");
        }
    }

    private static AmazonDynamoDBLockClient locks(
        DynamoDbClient client,
        String table,
        String owner
    ) {
        return new AmazonDynamoDBLockClient(
            AmazonDynamoDBLockClientOptions.builder(client, table)
                .withPartitionKeyName("leaseKey")
                .withOwnerName(owner)
                .withTimeUnit(TimeUnit.SECONDS)
                .withLeaseDuration(60L)
                .withHeartbeatPeriod(5L)
                .withCreateHeartbeatBackgroundThread(true)
                .build()
        );
    }
}
