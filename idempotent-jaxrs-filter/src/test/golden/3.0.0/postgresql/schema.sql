-- For an empty database. Includes all migrations.
-- Times are milliseconds since 1970 by the database's clock.
-- The fencing token of an attempt is id * 2^20 + attempt, so ids must never be reused, and must grow (no sequence CACHE).
-- state: P in progress, S succeeded, R released, C released by the commit that completed it, D in doubt.
-- recovery: A runs again when the lease has expired, D is then in doubt.
-- doubt_reason: F failed, A abandoned, L lease expired. ask_at: when the reconciler is asked (again).
-- tenant_id: '=' and the tenant, or '-' for no tenant.
-- fingerprint_by_name: the second fingerprint of a payload. of_method: 1 if the operation is an annotated method.
CREATE TABLE IF NOT EXISTS idempotency_reservation (
  id            BIGINT GENERATED ALWAYS AS IDENTITY,
  digest        BYTEA NOT NULL,
  tenant_id     VARCHAR(200) NOT NULL,
  operation     VARCHAR(255) NOT NULL,
  key_text      VARCHAR(255) NOT NULL,
  state         CHAR(1) NOT NULL,
  owner         BYTEA NOT NULL,
  fingerprint   BYTEA NOT NULL,
  attempt       INTEGER NOT NULL,
  reserved_at   BIGINT NOT NULL,
  lease_until   BIGINT NOT NULL,
  expires_at    BIGINT NOT NULL,
  handled_at    BIGINT,
  result        BYTEA,
  failure_note  VARCHAR(255),
  recovery      CHAR(1) DEFAULT 'A' NOT NULL,
  doubt_at      BIGINT,
  doubt_reason  CHAR(1),
  asked         INTEGER DEFAULT 0 NOT NULL,
  ask_at        BIGINT,
  verdict_note  VARCHAR(255),
  fingerprint_by_name BYTEA,
  of_method     SMALLINT,
  CONSTRAINT pk_idem PRIMARY KEY (id),
  CONSTRAINT uk_idem UNIQUE (digest)
) WITH (fillfactor = 90);

-- For records in doubt, for the purge, and for the scan for expired leases. None has the state, so a completion is a heap-only update.
CREATE INDEX IF NOT EXISTS ix_idem_doubt ON idempotency_reservation (ask_at) WHERE ask_at IS NOT NULL;
CREATE INDEX IF NOT EXISTS ix_idem_expiry ON idempotency_reservation (expires_at);
CREATE INDEX IF NOT EXISTS ix_idem_lease_end ON idempotency_reservation (lease_until) WHERE recovery <> 'A';

-- The lease from its first renewal on. No foreign key: a renewal must not touch the reservation.
CREATE TABLE IF NOT EXISTS idempotency_lease (
  reservation_id BIGINT NOT NULL,
  owner          BYTEA NOT NULL,
  lease_until    BIGINT NOT NULL,
  CONSTRAINT pk_idem_lease PRIMARY KEY (reservation_id)
);

-- Document numbers: the last one given of each series, whose tenant and name make the digest.
CREATE TABLE IF NOT EXISTS idempotency_series (
  digest         BYTEA NOT NULL,
  tenant_id      VARCHAR(200) NOT NULL,
  series         VARCHAR(100) NOT NULL,
  last_number    BIGINT NOT NULL,
  CONSTRAINT pk_idem_series PRIMARY KEY (digest)
);

-- A call in its caller's transaction restores lastval() with this sequence. It holds no data.
-- The application's user needs USAGE and UPDATE on it.
CREATE SEQUENCE IF NOT EXISTS idempotency_lastval MINVALUE -9223372036854775808 CYCLE
  OWNED BY idempotency_lease.reservation_id;
