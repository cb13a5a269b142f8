-- Keeps fencing tokens growing after a restore. Run it while all nodes are stopped, as
-- docs/operations/runbooks.md#after-a-database-restore-or-failover says.
-- It skips 100,000,000 ids, which must be more than the number of records that you can have lost.
-- A key that can run again gets a new id, too, because its next token would repeat a lost one.
ANALYZE TABLE idempotency_reservation;
SELECT auto_increment + 100000000 INTO @skip FROM information_schema.tables
WHERE table_schema = DATABASE() AND table_name = 'idempotency_reservation';
UPDATE idempotency_reservation SET id = id + @skip WHERE state <> 'S' OR expires_at <= UNIX_TIMESTAMP() * 1000;
SET @raise = CONCAT('ALTER TABLE idempotency_reservation AUTO_INCREMENT = ', 2 * @skip);
PREPARE raise_ids FROM @raise;
EXECUTE raise_ids;
