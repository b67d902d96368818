# Prometheus alert rules for Wardline. See docs/integrator/monitoring.md.
groups:
  - name: wardline
    rules:
      - alert: WardlinePanelDown
        expr: up{job="wardline"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The panel at {{ $labels.instance }} cannot be scraped'
          description: 'Check the node, its wardline-admin service and the API key.'
      - alert: WardlinePrimarySiteDown
        expr: max by (job) (wardline_alarms{code="primarySiteDown"}) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'The DR site cannot reach any node of the primary site'
          description: 'Ask the hospital whether its phones work, then open the panel at the DR site.'
      - alert: WardlineCriticalAlarm
        expr: max by (job, code, source) (wardline_alarms{severity="critical", code!="primarySiteDown"}) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Critical alarm {{ $labels.code }} {{ $labels.source }}'
          description: 'Open the panel for the next action.'
      - alert: WardlineWarningAlarm
        expr: max by (job, code, source) (wardline_alarms{severity="warning"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Alarm {{ $labels.code }} {{ $labels.source }}'
          description: 'Open the panel for the next action.'
      - alert: WardlineServiceDown
        expr: wardline_service_up == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }} at {{ $labels.instance }} is not up'
          description: 'See Nodes in the panel.'
      - alert: WardlineNoRaftLeader
        expr: max by (job) (wardline_raft_leader) == 0 unless on (job) up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The store has no leader, so changes cannot be saved'
          description: 'Bring a majority of the nodes online.'
      - alert: WardlineStoreRpoHigh
        expr: max by (job) (wardline_rpo_seconds{data="store"}) > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The DR site is {{ $value | humanizeDuration }} behind the store'
          description: 'Check the WAN link and the DR node.'
      - alert: WardlineRecordingsRpoHigh
        expr: max by (job) (wardline_rpo_seconds{data="recordings"}) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The DR site lacks recordings that are {{ $value | humanizeDuration }} old'
          description: 'Check the WAN bandwidth and the recorder at the DR site.'
      - alert: WardlineRpoUnknown
        expr: count by (job) (wardline_node_info) unless count by (job) (wardline_rpo_seconds{data="store"})
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'No node can measure the RPO'
          description: 'See Site → Recovery in the panel.'
      - alert: WardlineLongQueueWait
        expr: max by (job, department) (wardline_queue_longest_wait_seconds) > 180
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A caller has waited {{ $value | humanizeDuration }} for {{ $labels.department }}'
          description: 'Have more agents log in to this department.'
      - alert: WardlineDiskFilling
        expr: predict_linear(wardline_disk_free_bytes[1d], 7 * 86400) < 0 and wardline_disk_used_ratio > 0.7
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The data disk at {{ $labels.instance }} will be full within a week'
          description: 'Move recordings to S3, or install a larger disk.'
      - alert: WardlineCertificateExpiring
        expr: wardline_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.certificate }} certificate at {{ $labels.instance }} expires within 14 days'
          description: 'Install a new certificate.'
      - alert: WardlineAlertsUndelivered
        expr: max by (job, channel) (wardline_alert_pending_messages) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The alert channel {{ $labels.channel }} does not accept messages'
          description: 'See Alerts > Channels in the panel.'
