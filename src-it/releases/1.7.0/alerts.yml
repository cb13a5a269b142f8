# Prometheus alerting rules. operations/monitoring.md describes the metrics.
# Micrometer's OTLP registry exports the duration of calls in milliseconds, so the rules ask for both names.
groups:
  - name: idempotent
    rules:
      - alert: CallsInDoubt
        expr: max by (idempotent_operation) (idempotent_in_doubt_age_seconds) > 3600
        labels: { severity: page }
        annotations: { summary: "{{ $labels.idempotent_operation }}: a customer has waited for an hour. Settle the call." }
      - alert: IdempotentCallsUnavailable
        expr: >
          sum(rate(idempotent_call_duration_seconds_count{idempotent_outcome="unavailable"}[5m])
            or rate(idempotent_call_duration_milliseconds_count{idempotent_outcome="unavailable"}[5m])) > 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "The database is unavailable, or its pool is exhausted." }
      - alert: LeasesLost
        # A series begins with its first loss, which increase() does not count.
        expr: >
          sum by (idempotent_operation) (
            increase(idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}[1h]) > 0
            or (idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}
              unless idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"} offset 1h)
            or increase(idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}[1h]) > 0
            or (idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}
              unless idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"} offset 1h))
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.idempotent_operation }}: a call paused for longer than its lease." }
      - alert: JobNotSucceeding
        # The first line asks the database, so it holds for rare jobs and after a restart. The rest covers the jobs for which that
        # metric is -1, such as those in Redis alone. It alerts after two periods without a success, which Prometheus must retain.
        expr: >
          max by (idempotent_operation) (idempotent_job_overdue) > 0
          or (time() - (
              max by (idempotent_operation) (max_over_time(idempotent_job_last_success_seconds[10w]))
              or min by (idempotent_operation) (min_over_time(timestamp(idempotent_job_period_seconds)[10w:1h])))
            > 2 * max by (idempotent_operation) (max_over_time(idempotent_job_period_seconds[10w])) + 300
            unless max by (idempotent_operation) (idempotent_job_overdue) >= 0)
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.idempotent_operation }}: the job was due, and no node has completed it." }
      - alert: RedisDown
        expr: min(idempotent_redis_up) == 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "Redis is down. Durable calls continue without it." }
