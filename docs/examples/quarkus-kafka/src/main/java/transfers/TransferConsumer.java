// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.OperationInProgressException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.quarkus.ConsumerShutdown;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.Blocking;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Books the good records of each poll, and sends the bad ones to the dead letter topic. */
@ApplicationScoped
public class TransferConsumer {
    @Inject
    Idempotency idempotency;

    @Inject
    Ledger ledger;

    @Inject
    DeadLetters deadLetters;

    @Inject
    ConsumerShutdown shutdown;

    /** No record is to blame for these exceptions, so the whole poll is retried without a limit. */
    @Incoming("bulk")
    @Blocking
    @Retry(
            retryOn = {
                OperationInProgressException.class,
                StoreUnavailableException.class,
                TransactionLostException.class
            },
            maxRetries = -1,
            maxDuration = 0,
            delay = 1000)
    public void receive(ConsumerRecords<String, String> poll) throws Exception {
        var results = book(StreamSupport.stream(poll.spliterator(), false).toList());
        Log.info(results.stream()
                .collect(Collectors.groupingBy(CallResult::status, TreeMap::new, Collectors.counting())));

        // First, or each retry would send the dead letters again.
        for (var result : results) {
            if (result.status() == Status.IN_PROGRESS) {
                throw result.failure().orElseThrow();
            }
        }
        for (var result : results) {
            if (result.status() == Status.FAILED) {
                Exception failure = result.failure().orElseThrow();
                if (shutdown.hasBegun()) {
                    // The record may be good, so leave the poll to the next node.
                    throw failure;
                }
                deadLetters.send(result.value(), failure);
            }
        }
    }

    /** Parses inside {@code runEach}, so that a malformed record fails alone. */
    private List<CallResult<ConsumerRecord<String, String>>> book(List<ConsumerRecord<String, String>> records)
            throws Exception {
        var book = idempotency
                .operation("book-transfers")
                .retention(Duration.ofDays(30))
                .build();
        try {
            return book.runEach(
                    records,
                    record -> {
                        Transfer transfer = Transfer.parse(record.value());
                        return book.key(transfer.number()).payload(transfer.amount());
                    },
                    record -> {
                        Transfer transfer = Transfer.parse(record.value());
                        ledger.add(transfer.number(), transfer.amount());
                    });
        } catch (StoreUnavailableException outage) {
            Log.warnf("The database is unavailable; retrying %d records", records.size());
            throw outage;
        }
    }
}
