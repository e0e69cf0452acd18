-- What became of one customer's entries. Places are never deleted.
create index place_person on place (person);

-- Today's sales. Rows are written in the order of time, and BRIN keeps their updates heap-only.
create index payment_captured_at on payment using brin (captured_at) with (autosummarize = on);
