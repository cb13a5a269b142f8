// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.time.Duration;
import java.util.List;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;

/** Books lists of deposits. */
@ApplicationScoped
public class DepositImport {
    /** Stands in for the broker that has delivered the list. */
    public interface Broker {
        void acknowledge(Deposit deposit);

        void deliverAgain(Deposit deposit);

        void deadLetter(Deposit deposit, Exception failure);
    }

    @Inject
    DepositAccounts accounts;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Void> importing;

    @PostConstruct
    void defineOperation() {
        importing = idempotency
                .operation("import-deposit")
                .retention(Duration.ofDays(3650))
                .build();
    }

    private KeyedCall<Void> keyOf(Deposit deposit) {
        return importing.key(deposit.bank(), deposit.id()).payload(deposit.cents());
    }

    public void importEach(List<Deposit> deposits, Broker broker) throws Exception {
        List<CallResult<Deposit>> results = importing.runEach(deposits, this::keyOf, accounts::credit);
        for (CallResult<Deposit> result : results) {
            switch (result.status()) {
                case RAN, REPLAYED -> broker.acknowledge(result.value());
                case IN_PROGRESS -> broker.deliverAgain(result.value());
                case FAILED ->
                    broker.deadLetter(result.value(), result.failure().orElseThrow());
            }
        }
    }

    /** Returns the deposits that were new. */
    public List<Deposit> importAll(List<Deposit> deposits) throws Exception {
        return importing.runBatch(deposits, this::keyOf, accounts::credit);
    }
}
