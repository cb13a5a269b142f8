-- Replaces idempotency_reservation on PostgreSQL with a table of eight partitions, and copies its records.
-- Each statement of a call then uses one partition. The purge and the console read all of them.
-- Stop the nodes, and run the whole script, which also works on an empty table. With a table prefix, adapt the names.
-- Then grant the privileges on the new table (docs/operations/tables.md#privileges), and start the nodes.
-- The script runs in one transaction, so a failure changes nothing.
START TRANSACTION;
ALTER TABLE idempotency_reservation RENAME TO unpartitioned_reservation;

CREATE TABLE idempotency_reservation (LIKE unpartitioned_reservation INCLUDING DEFAULTS INCLUDING IDENTITY)
  PARTITION BY HASH (digest);
CREATE TABLE idempotency_reservation_0 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 0) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_1 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 1) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_2 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 2) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_3 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 3) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_4 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 4) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_5 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 5) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_6 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 6) WITH (fillfactor = 90);
CREATE TABLE idempotency_reservation_7 PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 8, REMAINDER 7) WITH (fillfactor = 90);

INSERT INTO idempotency_reservation OVERRIDING SYSTEM VALUE SELECT * FROM unpartitioned_reservation;
-- Fencing tokens are made of ids, so new ids must be greater than all earlier ones.
SELECT setval(pg_get_serial_sequence('idempotency_reservation', 'id'),
              nextval(pg_get_serial_sequence('unpartitioned_reservation', 'id')));
DROP TABLE unpartitioned_reservation;

-- Only a key that contains the digest can be unique across partitions.
ALTER TABLE idempotency_reservation ADD CONSTRAINT uk_idem PRIMARY KEY (digest);
CREATE INDEX ix_idem_id ON idempotency_reservation (id);
CREATE INDEX ix_idem_doubt ON idempotency_reservation (ask_at) WHERE ask_at IS NOT NULL;
CREATE INDEX ix_idem_expiry ON idempotency_reservation (expires_at);
CREATE INDEX ix_idem_lease_end ON idempotency_reservation (lease_until) WHERE recovery = 'D';
ANALYZE idempotency_reservation;
COMMIT;
