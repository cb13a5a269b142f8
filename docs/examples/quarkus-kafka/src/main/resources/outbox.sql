-- The table of db-scheduler, for H2
CREATE TABLE IF NOT EXISTS scheduled_tasks (
  task_name VARCHAR(100),
  task_instance VARCHAR(100),
  task_data VARBINARY,
  execution_time TIMESTAMP WITH TIME ZONE NOT NULL,
  picked BOOLEAN NOT NULL,
  picked_by VARCHAR(50),
  last_heartbeat TIMESTAMP WITH TIME ZONE,
  last_success TIMESTAMP WITH TIME ZONE,
  last_failure TIMESTAMP WITH TIME ZONE,
  consecutive_failures INT,
  version BIGINT NOT NULL,
  PRIMARY KEY (task_name, task_instance)
);
