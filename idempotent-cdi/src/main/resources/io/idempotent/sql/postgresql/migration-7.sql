-- Migration 7, optional. The library never runs it. Run it after migration 3, and when no node of 2.0.0 is left: such a
-- node would keep working, but read the whole table in each scan for expired leases.
-- It takes the records of header keys and tokens out of an index, so that their completion is a heap-only update.
-- Run it in auto-commit mode, for example with psql -f. It blocks no writer, waits for open transactions, and can be run again.
-- The nodes use it from their next start.

-- What an interrupted run has left behind.
DROP INDEX CONCURRENTLY IF EXISTS ix_idem_lease_end_new;
DROP INDEX CONCURRENTLY IF EXISTS ix_idem_lease_end_old;

CREATE INDEX CONCURRENTLY ix_idem_lease_end_new ON idempotency_reservation (lease_until) WHERE recovery = 'D';

-- The names change in one transaction: a starting node that misses the index builds it again, and blocks writers.
START TRANSACTION;
-- Fails with a division by zero unless the index was built.
SELECT 1 / COUNT(*) AS index_is_valid FROM pg_index WHERE indisvalid AND indexrelid = 'ix_idem_lease_end_new'::regclass;
ALTER INDEX IF EXISTS ix_idem_lease_end RENAME TO ix_idem_lease_end_old;
ALTER INDEX ix_idem_lease_end_new RENAME TO ix_idem_lease_end;
COMMIT;

DROP INDEX CONCURRENTLY IF EXISTS ix_idem_lease_end_old;
