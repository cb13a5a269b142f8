# Tests of the alerting rules, for "promtool test rules". Each check lists all alerts that fire, so it also shows that the
# others stay quiet. There is one sample a minute: "1x9" is ten times 1, and "0+60x9" rises by 60 a minute.
rule_files: [../docs/alerts.yml]
tests:
  - name: A call in doubt pages after an hour, until it is settled
    interval: 1m
    input_series:
      - &reporting { series: 'idempotent_calls_waiting{job="shop", instance="a"}', values: 0x300 }
      - { series: 'idempotent_in_doubt_age_seconds{job="shop", idempotent_operation="charge"}', values: 0+60x70 stale }
    promql_expr_test:
      - { eval_time: 59m, expr: &firing 'sum without (alertstate) (ALERTS{alertstate="firing"})', exp_samples: [] }
      - eval_time: 61m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="CallsInDoubt", severity="page", job="shop", idempotent_operation="charge"}', value: 1 }
      - { eval_time: 72m, expr: *firing, exp_samples: [] }

  - name: A lasting outage pages without traffic, although staging and another application are up
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_datasource_up{job="shop", idempotent_application="till", idempotent_datasource="main"}', values: 1x4 0x9 1x9 }
      - { series: 'idempotent_datasource_up{job="shop", idempotent_application="stock", idempotent_datasource="main"}', values: 1x30 }
      - { series: 'idempotent_datasource_up{job="staging", idempotent_application="till", idempotent_datasource="main"}', values: 1x30 }
    promql_expr_test:
      - { eval_time: 6m, expr: *firing, exp_samples: [] }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="IdempotentDatabaseDown", severity="page", job="shop", idempotent_application="till", idempotent_datasource="main"}', value: 1 }
      - { eval_time: 15m, expr: *firing, exp_samples: [] }

  - name: The exhausted pool of one node is no outage of the database
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_datasource_up{job="shop", instance="a"}', values: 0x30 }
      - { series: 'idempotent_datasource_up{job="shop", instance="b"}', values: 1x30 }
    promql_expr_test:
      - { eval_time: 20m, expr: *firing, exp_samples: [] }

  - name: A short outage and single rejected calls page nobody
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_datasource_up{job="shop"}', values: 1x4 0 0 1x30 }
      - { series: 'idempotent_call_duration_seconds_count{job="shop", idempotent_operation="pay", idempotent_outcome="unavailable"}', values: 1x4 20 40x9 41x20 }
    promql_expr_test:
      - { eval_time: 30m, expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', exp_samples: [] }

  - name: Lasting rejections page, in both units
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_call_duration_seconds_count{job="shop", idempotent_operation="pay", idempotent_outcome="unavailable"}', values: 0+1x10 10x10 }
      - { series: 'idempotent_call_duration_milliseconds_count{job="shop", idempotent_operation="ship", idempotent_outcome="unavailable"}', values: 0+1x10 10x10 }
      - { series: 'idempotent_call_duration_seconds_count{job="shop", idempotent_operation="order", idempotent_outcome="executed"}', values: 0+9x20 }
    promql_expr_test:
      - { eval_time: 6m, expr: *firing, exp_samples: [] }
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="IdempotentCallsUnavailable", severity="page", job="shop", idempotent_operation="pay"}', value: 1 }
          - { labels: '{alertname="IdempotentCallsUnavailable", severity="page", job="shop", idempotent_operation="ship"}', value: 1 }
      - { eval_time: 15m, expr: *firing, exp_samples: [] }

  - name: The first and a later lost lease get a ticket for an hour, and a failed scrape gets none
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_call_duration_seconds_count{job="shop", idempotent_operation="pay", idempotent_outcome="lease_lost"}', values: _x10 1x79 stale 1x79 2x20 }
      - { series: 'idempotent_call_duration_milliseconds_count{job="shop", idempotent_operation="ship", idempotent_outcome="lease_lost"}', values: _x10 1x79 stale 1x79 2x20 }
    promql_expr_test:
      - { eval_time: 9m, expr: *firing, exp_samples: [] }
      - eval_time: 11m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="pay"}', value: 1 }
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="ship"}', value: 1 }
      - { eval_time: 75m, expr: *firing, exp_samples: [] }
      - { eval_time: 150m, expr: *firing, exp_samples: [] }
      - eval_time: 175m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="pay"}', value: 1 }
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="ship"}', value: 1 }

  - name: The first lost lease after a restart gets a ticket, although the count is 1 again
    interval: 1m
    input_series:
      - { series: 'idempotent_calls_waiting{job="shop", instance="a"}', values: 0x149 stale 0x49 stale 0x99 }
      - { series: 'idempotent_call_duration_seconds_count{job="shop", instance="a", idempotent_operation="pay", idempotent_outcome="lease_lost"}', values: 1x149 stale 1x49 stale _x9 1x90 }
      - { series: 'idempotent_call_duration_milliseconds_count{job="shop", instance="a", idempotent_operation="ship", idempotent_outcome="lease_lost"}', values: 1x149 stale 1x49 stale _x9 1x90 }
    promql_expr_test:
      - { eval_time: 155m, expr: *firing, exp_samples: [] } # One scrape has failed.
      - { eval_time: 205m, expr: *firing, exp_samples: [] } # The node has restarted.
      - eval_time: 215m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="pay"}', value: 1 }
          - { labels: '{alertname="LeasesLost", severity="ticket", job="shop", idempotent_operation="ship"}', value: 1 }
      - { eval_time: 275m, expr: *firing, exp_samples: [] }

  - name: An overdue job gets a ticket
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: 0x4 1x9 0x9 }
    promql_expr_test:
      - { eval_time: 9m, expr: *firing, exp_samples: [] }
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="JobNotSucceeding", severity="ticket", job="shop", idempotent_operation="report"}', value: 1 }
      - { eval_time: 15m, expr: *firing, exp_samples: [] }

  - name: A job in Redis that stops gets a ticket, although it succeeds in staging
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: -1x60 }
      - { series: 'idempotent_job_last_success_seconds{job="shop", idempotent_operation="report"}', values: 0+60x20 1200x40 }
      - { series: 'idempotent_job_overrun_seconds{job="shop", idempotent_operation="report", instance="a"}', values: 0x60 }
      - { series: 'idempotent_job_period_seconds{job="shop", idempotent_operation="report"}', values: 60x300 }
      - { series: 'idempotent_job_last_success_seconds{job="staging", idempotent_operation="report"}', values: 0+60x60 }
      - { series: 'idempotent_job_period_seconds{job="staging", idempotent_operation="report"}', values: 60x300 }
    promql_expr_test:
      - { eval_time: 30m, expr: *firing, exp_samples: [] }
      - eval_time: 35m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="JobNotSucceeding", severity="ticket", job="shop", idempotent_operation="report"}', value: 1 }

  - name: A job in Redis that has never succeeded gets a ticket
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: -1x60 }
      - { series: 'idempotent_job_period_seconds{job="shop", idempotent_operation="report"}', values: 60x300 }
    promql_expr_test:
      - { eval_time: 10m, expr: *firing, exp_samples: [] }
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="JobNotSucceeding", severity="ticket", job="shop", idempotent_operation="report"}', value: 1 }

  - name: A job that hangs in its first run gets a ticket, until the run ends
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: 0x60 }
      - { series: 'idempotent_job_overrun_seconds{job="shop", idempotent_operation="report", instance="a"}', values: 0+60x20 0x9 }
    promql_expr_test:
      - { eval_time: 10m, expr: *firing, exp_samples: [] }
      - eval_time: 11m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="JobHanging", severity="ticket", job="shop", instance="a", idempotent_operation="report"}', value: 1 }
      - { eval_time: 21m, expr: *firing, exp_samples: [] }

  - name: A long run in Redis needs only one silence
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: -1x60 }
      - { series: 'idempotent_job_last_success_seconds{job="shop", idempotent_operation="report"}', values: 0x60 }
      - { series: 'idempotent_job_overrun_seconds{job="shop", idempotent_operation="report", instance="a"}', values: 0+60x60 }
      - { series: 'idempotent_job_period_seconds{job="shop", idempotent_operation="report"}', values: 60x300 }
    promql_expr_test:
      - eval_time: 50m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="JobHanging", severity="ticket", job="shop", instance="a", idempotent_operation="report"}', value: 1 }

  - name: A job whose timer pauses for many periods gets no ticket
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_job_overdue{job="shop", idempotent_operation="report"}', values: 0x300 }
      - { series: 'idempotent_job_last_success_seconds{job="shop", idempotent_operation="report"}', values: 0x300 }
      - { series: 'idempotent_job_overrun_seconds{job="shop", idempotent_operation="report", instance="a"}', values: 0x300 }
      - { series: 'idempotent_job_period_seconds{job="shop", idempotent_operation="report"}', values: 60x300 }
    promql_expr_test:
      - { eval_time: 4h, expr: *firing, exp_samples: [] }

  - name: Redis gets a ticket after ten minutes
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_redis_up{job="shop"}', values: 1x4 0x14 1x9 }
      - { series: 'idempotent_redis_up{job="staging"}', values: 1x30 }
    promql_expr_test:
      - { eval_time: 14m, expr: *firing, exp_samples: [] }
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="RedisDown", severity="ticket", job="shop"}', value: 1 }
      - { eval_time: 20m, expr: *firing, exp_samples: [] }

  - name: A setup that has never delivered metrics gets a ticket
    interval: 1m
    input_series:
      - { series: 'up{job="shop", instance="a"}', values: 1x30 }
    promql_expr_test:
      - { eval_time: 9m, expr: *firing, exp_samples: [] }
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="MetricsMissing", severity="ticket"}', value: 1 }

  - name: Metrics that end get a ticket, although staging has them
    interval: 1m
    input_series:
      - { series: 'idempotent_calls_waiting{job="shop"}', values: 0x4 stale _x14 0x9 }
      - { series: 'idempotent_calls_waiting{job="staging"}', values: 0x30 }
    promql_expr_test:
      - { eval_time: 14m, expr: *firing, exp_samples: [] }
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="MetricsMissing", severity="ticket", job="shop"}', value: 1 }
      - { eval_time: 21m, expr: *firing, exp_samples: [] }

  - name: A node that cannot be scraped gets a ticket until it is removed, and other targets get none
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_calls_waiting{job="shop", instance="b"}', values: 0x4 stale }
      - { series: 'up{job="shop", instance="b"}', values: 1x4 0x14 stale }
      - { series: 'up{job="printer", instance="c"}', values: 0x30 }
    promql_expr_test:
      - { eval_time: 14m, expr: *firing, exp_samples: [] }
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="MetricsMissing", severity="ticket", job="shop"}', value: 1 }
      - { eval_time: 21m, expr: *firing, exp_samples: [] }

  - name: One of two applications that stops gets a ticket, and a new version under another name gets none
    interval: 1m
    input_series:
      - *reporting
      - { series: 'idempotent_calls_waiting{job="shop", instance="a", idempotent_application="stock-1"}', values: 0x59 stale }
      - { series: 'idempotent_calls_waiting{job="shop", instance="a", idempotent_application="stock-2"}', values: _x45 0x54 stale }
    promql_expr_test:
      - { eval_time: 90m, expr: *firing, exp_samples: [] }
      - eval_time: 111m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="MetricsMissing", severity="ticket", job="shop"}', value: 1 }
