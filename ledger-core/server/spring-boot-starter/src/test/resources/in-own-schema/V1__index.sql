create index rung_by_number on ledger_bell_rung_events (number);
create view balances as select account, amount from ledger_token_balances;
create table letters (bill varchar);
