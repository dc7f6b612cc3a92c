groups:
  - name: tallystick
    rules:
      - alert: TallystickNodeDown
        expr: up{job="tallystick"} == 0
        for: 2m
        labels: {severity: page}
        annotations: {summary: "The node does not respond", runbook: "operating.md#a-node-is-down"}
      - alert: TallystickValidatorOffline
        expr: tallystick_validator_online == 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Validator {{ $labels.validator }} is offline", runbook: "operating.md#a-node-is-down"}
      - alert: TallystickQuorumLost
        expr: sum without (validator) (tallystick_validator_online) < tallystick_quorum
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Too few validators are online", runbook: "operating.md#a-quorum-is-lost"}
      - alert: TallystickNotReady
        expr: tallystick_ready == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "Calls cannot become final at this node", runbook: "operating.md#first-steps"}
      - alert: TallystickForked
        expr: tallystick_findings{cause="FORKED", peer=""} > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Two different blocks are final at one height", runbook: "operating.md#the-ledger-has-forked"}
      - alert: TallystickBlockUnreproduced
        expr: tallystick_findings{cause="UNREPRODUCED_BLOCK"} > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "A validator adopted a result that it could not reproduce", runbook: "operating.md#a-validator-could-not-reproduce-a-block"}
      - alert: TallystickTransactionQuarantined
        expr: increase(tallystick_quarantined_transactions_total[10m]) > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A call was nondeterministic, too slow or failed with an Error", runbook: "operating.md#a-transaction-is-quarantined"}
      - alert: TallystickDiskUnavailable
        expr: tallystick_findings{cause="DISK_FULL", peer=""} > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The disk is full or failing", runbook: "operating.md#a-disk-is-full"}
      - alert: TallystickStoreDamaged
        expr: tallystick_findings{cause="STORE_CORRUPT"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The store has corruption that was not repaired from peers", runbook: "operating.md#a-disk-is-full"}
      - alert: TallystickVersionMissing
        expr: tallystick_findings{cause=~"AWAITING_CONSENT|OTHER_VERSION", peer=""} > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The node lacks a released version", runbook: "operating.md#a-contract-version-does-not-activate"}
      - alert: TallystickClockWrong
        expr: abs(tallystick_clock_ahead_seconds) > 5
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The clock differs from the ledger's time", runbook: "operating.md#the-clock-is-wrong"}
      - alert: TallystickNotice
        expr: tallystick_findings{cause="NOTICE", peer=""} > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "A component needs attention, such as an expiring Vault token", runbook: "operating.md#a-component-reports-a-problem"}
      - alert: TallystickCertificateAtRisk
        expr: tallystick_gateway_certificate_warnings > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The gateway's certificate has not been renewed", runbook: "operating.md#the-tls-certificate-expires"}
      - alert: TallystickQuotaNearlyUsed
        # A quota of zero is set deliberately by governance, so it raises no alert.
        expr: tallystick_quota_daily_used_bytes / (tallystick_quota_daily_bytes > 0) >= 0.8
          or tallystick_quota_state_used_bytes / (tallystick_quota_state_bytes > 0) >= 0.8
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Organisation {{ $labels.organisation }} has used 80% of a quota", runbook: "operating.md#a-quota-runs-out"}
      - alert: TallystickDatabaseBehind
        expr: tallystick_projection_lag_seconds > 60
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The SQL projection is behind", runbook: "operating.md#the-database-is-behind"}
      - alert: TallystickAttachmentsBehind
        expr: tallystick_attachments_open_orders > 0 or tallystick_attachments_missing > 0
          or tallystick_attachments_missing_elsewhere > 0 or tallystick_attachments_failing > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Attachments wait to be erased, or copies are missing", runbook: "operating.md#attachment-processing-is-behind"}
      - alert: TallystickDecisionWaits
        expr: tallystick_decisions_waiting > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Approved proposals that can still be opposed: {{ $value }}", runbook: "operating.md#a-proposal-or-an-erasure-is-pending"}
      - alert: TallystickErasurePending
        expr: tallystick_attachments_pending_orders > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Erasure orders of {{ $labels.organisation }} that can still be cancelled: {{ $value }}", runbook: "operating.md#a-proposal-or-an-erasure-is-pending"}
      - alert: TallystickTermShortened
        expr: time() - (tallystick_attachments_shortened_timestamp_seconds > 0) < 86400
        labels: {severity: ticket}
        annotations: {summary: "Attachments of {{ $labels.organisation }} now have a shorter retention or cancellation period", runbook: "operating.md#a-proposal-or-an-erasure-is-pending"}
      - alert: TallystickDiskNearlyFull
        expr: tallystick_disk_free_bytes / tallystick_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Less than 10% of the disk is free", runbook: "operating.md#the-process-is-short-of-resources"}
      # Other programs export the following series too. Concurrent collectors also count time in which the node keeps working.
      - alert: TallystickHeapPressure
        expr: sum without (gc) (rate(jvm_gc_collection_seconds_sum{gc!~".*(Concurrent|Cycles).*"}[5m])) > 0.25
          and on (job, instance) tallystick_build_info
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "Garbage collection takes over a quarter of the time", runbook: "operating.md#the-process-is-short-of-resources"}
      - alert: TallystickFileDescriptorsLow
        expr: process_open_fds / process_max_fds > 0.8 and on (job, instance) tallystick_build_info
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Over 80% of the file descriptors are in use", runbook: "operating.md#the-process-is-short-of-resources"}
      - alert: TallystickRestarting
        expr: changes(process_start_time_seconds[30m]) > 3 and on (job, instance) last_over_time(tallystick_build_info[30m])
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The node keeps restarting", runbook: "operating.md#the-process-is-short-of-resources"}
