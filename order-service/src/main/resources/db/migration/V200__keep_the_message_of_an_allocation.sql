-- The merchant's words in the offers of an allocation.
alter table sale add column offer_message text;
