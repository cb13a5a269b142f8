# Prometheus alerting rules. operations/monitoring.md describes their metrics.
# The annotation "runbook" is a path in the library's repository.
# The rules keep the label "job", so that staging cannot hide a fault of production.
# Micrometer's OTLP registry exports the duration of calls in milliseconds, so the rules ask for both names.
groups:
  - name: idempotent
    rules:
      - alert: CallsInDoubt
        # Fires if a call has been in doubt for an hour. To be paged sooner, lower the 3600 seconds. It ends about
        # a minute after you have settled the calls, but also while no node reports, so check the console afterwards.
        expr: max by (job, idempotent_operation) (idempotent_in_doubt_age_seconds) > 3600
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.idempotent_operation }}: a customer has waited for an hour. Book the call if it took effect, and then settle it."
          runbook: docs/operations/runbooks.md#a-call-is-in-doubt
      - alert: IdempotentDatabaseDown
        # Fires if no node has reached a database for about three minutes, even without traffic. That includes pools
        # which give the library no connection. It does not cover Redis alone, a custom store or one tenant's database.
        # A node that is not ready gets no calls, so the next rule cannot see this outage.
        expr: max by (job, idempotent_application, idempotent_datasource) (idempotent_datasource_up) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.idempotent_datasource }}: no node gets a response from the database."
          runbook: docs/operations/runbooks.md#an-unresponsive-database
      - alert: IdempotentCallsUnavailable
        # Fires if an operation's calls keep being rejected as unavailable for several minutes.
        # "for" exceeds the window, so that one rejected call or a short outage pages nobody.
        expr: >
          sum by (job, idempotent_operation) (
            rate(idempotent_call_duration_seconds_count{idempotent_outcome="unavailable"}[3m])
            or rate(idempotent_call_duration_milliseconds_count{idempotent_outcome="unavailable"}[3m])) > 0
        for: 6m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.idempotent_operation }}: calls are rejected, because their database, its pool or Redis is unavailable."
          runbook: docs/operations/runbooks.md#other-symptoms
      - alert: LeasesLost
        # Fires if a call has lost its lease within the last hour.
        # A series begins with its first loss, which increase() does not count. So the rule also looks for a series that is
        # new, and for one without which its node has reported, for example after a restart.
        expr: >
          sum by (job, idempotent_operation) (
            increase(idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}[1h]) > 0
            or (idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}
              unless last_over_time(idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}[1h] offset 1h))
            or (idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}
              and count_over_time(idempotent_call_duration_seconds_count{idempotent_outcome="lease_lost"}[1h])
                < on (job, instance) group_left max by (job, instance) (count_over_time(idempotent_calls_waiting[1h])))
            or increase(idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}[1h]) > 0
            or (idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}
              unless last_over_time(idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}[1h] offset 1h))
            or (idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}
              and count_over_time(idempotent_call_duration_milliseconds_count{idempotent_outcome="lease_lost"}[1h])
                < on (job, instance) group_left max by (job, instance) (count_over_time(idempotent_calls_waiting[1h]))))
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.idempotent_operation }}: a call paused for longer than its lease."
          runbook: docs/operations/runbooks.md#other-symptoms
      - alert: JobNotSucceeding
        # Fires if a job has been overdue for five minutes.
        # The first line asks the database, so it holds for rare jobs and after a restart. The rest covers the jobs for which that
        # metric is -1, such as those in Redis alone. It alerts after two periods without a success, which Prometheus must retain,
        # and leaves a run that has not ended to JobHanging. Silence it for a removed job, which alerts for up to ten weeks.
        expr: >
          max by (job, idempotent_operation) (idempotent_job_overdue) > 0
          or (time() - (
              max by (job, idempotent_operation) (max_over_time(idempotent_job_last_success_seconds[10w]))
              or min by (job, idempotent_operation) (min_over_time(timestamp(idempotent_job_period_seconds)[10w:1h])))
            > 2 * max by (job, idempotent_operation) (max_over_time(idempotent_job_period_seconds[10w])) + 300
            unless max by (job, idempotent_operation) (idempotent_job_overdue) >= 0
            unless max by (job, idempotent_operation) (idempotent_job_overrun_seconds) > 0)
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.idempotent_operation }}: the job was due, and no node has completed it."
          runbook: docs/operations/runbooks.md#a-job-hangs-or-does-not-succeed
      - alert: JobHanging
        # Fires if a run has not ended ten minutes after the next one was due.
        # Silence this alert for a job whose runs are meant to outlast its period. JobNotSucceeding then still reports
        # a run that fails or crashes.
        expr: max by (job, instance, idempotent_operation) (idempotent_job_overrun_seconds) > 300
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.idempotent_operation }}: a run on {{ $labels.instance }} has not ended, although the next one is due."
          runbook: docs/operations/runbooks.md#a-job-hangs-or-does-not-succeed
      - alert: RedisDown
        # Fires if a node has bypassed Redis for ten minutes.
        expr: min by (job) (idempotent_redis_up) == 0
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Redis is down. Durable calls continue without it, and volatile calls are rejected."
          runbook: docs/operations/redis.md#redis-is-down
      - alert: MetricsMissing
        # Fires if metrics have been missing for ten minutes, and ends within a day if some node reports. Remove a
        # retired node from Prometheus' targets, and silence the alert for a day after you retire an application.
        # Every node has this gauge. The four parts find a Prometheus job that has lost it within the last day, a node whose
        # scrape fails, a server with fewer applications than usual, and a setup in which nothing reports it. Applications
        # are counted, because their names can contain a version.
        expr: >
          (max by (job) (last_over_time(idempotent_calls_waiting[1d])) unless max by (job) (idempotent_calls_waiting))
          or max by (job) (up == 0 and on (job, instance) last_over_time(idempotent_calls_waiting[1d]))
          or max by (job) (count by (job, instance) (idempotent_calls_waiting)
            < quantile_over_time(0.5, (count by (job, instance) (idempotent_calls_waiting))[1d:5m]))
          or absent_over_time(idempotent_calls_waiting[1d])
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Some or all nodes report no metrics, so the other alerts can miss a fault."
          runbook: docs/operations/runbooks.md#metrics-are-missing
