-- One row for each message that has not been delivered yet. The columns but added_at are those of db-scheduler.
-- task_instance is the id of the message, and task_name the name of its type.
-- The unique constraint is the index by which the due messages are found.
CREATE TABLE IF NOT EXISTS idempotency_outbox (
  task_instance        VARCHAR(36) NOT NULL PRIMARY KEY,
  task_name            VARCHAR(255) NOT NULL,
  task_data            MEDIUMBLOB NOT NULL,
  added_at             DATETIME(6) NOT NULL,
  execution_time       DATETIME(6) NOT NULL,
  picked               BOOLEAN NOT NULL,
  picked_by            VARCHAR(50),
  last_heartbeat       DATETIME(6),
  last_success         DATETIME(6),
  last_failure         DATETIME(6),
  consecutive_failures INTEGER,
  version              BIGINT NOT NULL,
  CONSTRAINT uk_idem_outbox UNIQUE (execution_time, task_instance)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
