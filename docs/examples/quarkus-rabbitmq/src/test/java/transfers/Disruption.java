// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What can happen to a consumer in the middle of a booking. Afterwards, the service and its database run again. */
enum Disruption {
    SIGTERM {
        @Override
        void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception {
            int before = database.count("ledger");
            service.terminate();
            service.awaitLog(SHUTDOWN_WAITS);
            booking.open();
            service.awaitExit();
            assertThat(database.count("ledger"))
                    .as("the running booking commits")
                    .isGreaterThan(before);
            service.start();
        }
    },

    /** To pause the channel would not save this booking's message, which has already been delivered. */
    SIGTERM_THAT_FAILS_THE_BOOKING {
        @Override
        void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception {
            service.terminate();
            service.awaitLog(SHUTDOWN_WAITS);
            booking.fail();
            service.awaitExit();
            booking.open();
            service.start();
        }
    },

    KILL {
        @Override
        void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception {
            service.kill();
            booking.open();
            service.start();
        }
    },

    OUTAGE {
        @Override
        void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception {
            beginOutage(booking, service, database);
            database.restart();
        }
    },

    SIGTERM_DURING_AN_OUTAGE {
        @Override
        void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception {
            beginOutage(booking, service, database);
            service.terminate();
            service.awaitExit();
            database.restart();
            service.start();
        }
    };

    private static final String SHUTDOWN_WAITS = "The shutdown waits for running calls";

    abstract void interrupt(Gate booking, Service service, DatabaseServer database) throws Exception;

    private static void beginOutage(Gate booking, Service service, DatabaseServer database) throws Exception {
        int before = service.retries();
        database.stop();
        booking.open();
        await().until(() -> service.retries() > before + 3);
    }
}
