# promtool test rules alerts.test.yaml: the metrics are healthy for ten minutes, then the alerts fire.
rule_files: [../../ledger-core/server/cli/src/main/resources/org/tallystick/cli/monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="tallystick"}', values: '1+0x9 0+0x10'}
      - {series: 'tallystick_quorum', values: '2+0x9 2+0x10'}
      - {series: 'tallystick_validator_online{validator="assen"}', values: '1+0x9 1+0x10'}
      - {series: 'tallystick_validator_online{validator="breda"}', values: '1+0x9 0+0x10'}
      - {series: 'tallystick_findings{cause="UNREPRODUCED_BLOCK"}', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_quarantined_transactions_total', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_findings{cause="FORKED"}', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_ready', values: '1+0x9 0+0x10'}
      - {series: 'tallystick_findings{cause="DISK_FULL"}', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_findings{cause="DISK_FULL",peer="breda"}', values: '1+0x20'}
      - {series: 'tallystick_findings{cause="STORE_CORRUPT"}', values: '0+0x9 3+0x10'}
      - {series: 'tallystick_findings{cause="AWAITING_CONSENT"}', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_findings{cause="NOTICE"}', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_clock_ahead_seconds', values: '0+0x9 -600+0x10'}
      - {series: 'tallystick_gateway_certificate_warnings', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_projection_lag_seconds', values: '1+0x9 90+0x10'}
      - {series: 'tallystick_attachments_open_orders', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_decisions_waiting', values: '0+0x9 1+0x10'}
      - {series: 'tallystick_attachments_pending_orders{organisation="assen"}', values: '0+0x9 2+0x10'}
      - {series: 'tallystick_attachments_pending_orders{organisation="breda"}', values: '0+0x20'}
      - {series: 'tallystick_attachments_shortened_timestamp_seconds{organisation="assen"}', values: '0+0x10 630+0x9'}
      - {series: 'tallystick_quota_daily_bytes{organisation="assen"}', values: '100+0x20'}
      - {series: 'tallystick_quota_daily_used_bytes{organisation="assen"}', values: '50+0x9 95+0x10'}
      - {series: 'tallystick_quota_state_bytes{organisation="assen"}', values: '100+0x20'}
      - {series: 'tallystick_quota_state_used_bytes{organisation="assen"}', values: '0+0x20'}
      - {series: 'tallystick_quota_daily_bytes{organisation="breda"}', values: '100+0x20'}
      - {series: 'tallystick_quota_daily_used_bytes{organisation="breda"}', values: '0+0x20'}
      - {series: 'tallystick_quota_state_bytes{organisation="breda"}', values: '100+0x20'}
      - {series: 'tallystick_quota_state_used_bytes{organisation="breda"}', values: '50+0x9 95+0x10'}
      - {series: 'tallystick_quota_daily_bytes{organisation="cuijk"}', values: '0+0x20'}
      - {series: 'tallystick_quota_daily_used_bytes{organisation="cuijk"}', values: '50+0x20'}
      - {series: 'tallystick_quota_state_bytes{organisation="cuijk"}', values: '0+0x20'}
      - {series: 'tallystick_quota_state_used_bytes{organisation="cuijk"}', values: '50+0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="TallystickQuorumLost"}'}
          - {value: 1, labels: '{alertname="TallystickForked"}'}
          - {value: 1, labels: '{alertname="TallystickBlockUnreproduced"}'}
          - {value: 1, labels: '{alertname="TallystickTransactionQuarantined"}'}
          - {value: 1, labels: '{alertname="TallystickDiskUnavailable"}'}
          - {value: 1, labels: '{alertname="TallystickVersionMissing"}'}
          - {value: 1, labels: '{alertname="TallystickDecisionWaits"}'}
          - {value: 1, labels: '{alertname="TallystickErasurePending"}'}
          - {value: 1, labels: '{alertname="TallystickTermShortened"}'}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {value: 1, labels: '{alertname="TallystickNodeDown"}'}
          - {value: 1, labels: '{alertname="TallystickValidatorOffline"}'}
          - {value: 1, labels: '{alertname="TallystickQuorumLost"}'}
          - {value: 1, labels: '{alertname="TallystickForked"}'}
          - {value: 1, labels: '{alertname="TallystickBlockUnreproduced"}'}
          - {value: 1, labels: '{alertname="TallystickTransactionQuarantined"}'}
          - {value: 1, labels: '{alertname="TallystickNotReady"}'}
          - {value: 1, labels: '{alertname="TallystickDiskUnavailable"}'}
          - {value: 1, labels: '{alertname="TallystickStoreDamaged"}'}
          - {value: 1, labels: '{alertname="TallystickVersionMissing"}'}
          - {value: 1, labels: '{alertname="TallystickDecisionWaits"}'}
          - {value: 1, labels: '{alertname="TallystickErasurePending"}'}
          - {value: 1, labels: '{alertname="TallystickTermShortened"}'}
          - {value: 1, labels: '{alertname="TallystickClockWrong"}'}
          - {value: 1, labels: '{alertname="TallystickNotice"}'}
          - {value: 1, labels: '{alertname="TallystickCertificateAtRisk"}'}
          - {value: 2, labels: '{alertname="TallystickQuotaNearlyUsed"}'}
          - {value: 1, labels: '{alertname="TallystickDatabaseBehind"}'}
          - {value: 1, labels: '{alertname="TallystickAttachmentsBehind"}'}
  - name: only a node that is short of resources raises their alerts
    interval: 1m
    input_series:
      - {series: 'tallystick_build_info{instance="short"}', values: '1+0x20'}
      - {series: 'tallystick_disk_size_bytes{instance="short"}', values: '100+0x20'}
      - {series: 'tallystick_disk_free_bytes{instance="short"}', values: '5+0x20'}
      - {series: 'jvm_gc_collection_seconds_sum{instance="short", gc="G1 Old Generation"}', values: '0+30x20'}
      - {series: 'process_max_fds{instance="short"}', values: '100+0x20'}
      - {series: 'process_open_fds{instance="short"}', values: '90+0x20'}
      - {series: 'process_start_time_seconds{instance="short"}', values: '0+60x20'}
      - {series: 'tallystick_build_info{instance="healthy"}', values: '1+0x20'}
      - {series: 'tallystick_disk_size_bytes{instance="healthy"}', values: '100+0x20'}
      - {series: 'tallystick_disk_free_bytes{instance="healthy"}', values: '50+0x20'}
      - {series: 'jvm_gc_collection_seconds_sum{instance="healthy", gc="G1 Concurrent GC"}', values: '0+30x20'}
      - {series: 'process_max_fds{instance="healthy"}', values: '100+0x20'}
      - {series: 'process_open_fds{instance="healthy"}', values: '50+0x20'}
      - {series: 'process_start_time_seconds{instance="healthy"}', values: '0+0x9 600+0x10'}
      - {series: 'jvm_gc_collection_seconds_sum{instance="other-program", gc="G1 Old Generation"}', values: '0+30x20'}
      - {series: 'process_max_fds{instance="other-program"}', values: '100+0x20'}
      - {series: 'process_open_fds{instance="other-program"}', values: '90+0x20'}
      - {series: 'process_start_time_seconds{instance="other-program"}', values: '0+60x20'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {value: 1, labels: '{alertname="TallystickDiskNearlyFull", instance="short"}'}
          - {value: 1, labels: '{alertname="TallystickHeapPressure", instance="short"}'}
          - {value: 1, labels: '{alertname="TallystickFileDescriptorsLow", instance="short"}'}
          - {value: 1, labels: '{alertname="TallystickRestarting", instance="short"}'}
