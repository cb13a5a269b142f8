# Prometheus alerting rules. operations.md describes the metrics.
groups:
  - name: idempotent
    rules:
      - alert: CallsInDoubt
        expr: max by (idempotent_operation) (idempotent_in_doubt_age_seconds) > 3600
        labels: { severity: page }
        annotations: { summary: "{{ $labels.idempotent_operation }}: a customer has waited for an hour. Settle the call." }
      - alert: IdempotentCallsUnavailable
        expr: sum(rate(idempotent_call_duration_seconds_count{idempotent_outcome="unavailable"}[5m])) > 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "The database is unavailable, or its pool is exhausted." }
      - alert: LeasesLost
        # A series begins with its first loss, which increase() does not count.
        expr: >
          sum by (idempotent_operation) (
            increase(idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}[1h]) > 0
            or (idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}
              unless idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"} offset 1h))
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.idempotent_operation }}: a call paused for longer than its lease." }
      - alert: RedisDown
        expr: min(idempotent_redis_up) == 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "Redis is down. Durable calls continue without it." }
