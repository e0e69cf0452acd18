-- A count of the stock has to know whether it was taken before or after a write-off (ADR 88).
alter table sale add column written_off_at timestamptz; -- of the last write-off
