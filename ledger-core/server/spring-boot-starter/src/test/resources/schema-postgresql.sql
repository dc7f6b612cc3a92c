create index rung_by_number on ledger_bell_rung_events (number);
