create index rung_by_number on tallystick.ledger_bell_rung_events (number);
