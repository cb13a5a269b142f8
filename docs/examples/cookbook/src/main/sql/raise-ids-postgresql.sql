-- Keeps fencing tokens growing after a restore. Run it while all nodes are stopped, as
-- docs/operations/runbooks.md#after-a-database-restore-or-failover says.
-- It skips 100,000,000 ids, which must be more than the number of records that you can have lost.
-- A key that can run again gets a new id, too, because its next token would repeat a lost one.
SELECT setval(s, nextval(s) + 100000000) FROM pg_get_serial_sequence('idempotency_reservation', 'id') s;
UPDATE idempotency_reservation SET id = DEFAULT
WHERE state <> 'S' OR expires_at <= EXTRACT(EPOCH FROM now()) * 1000;
