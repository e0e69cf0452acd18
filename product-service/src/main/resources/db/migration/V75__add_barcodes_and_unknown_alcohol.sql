-- The number under the bars on the bottle. It is not unique, because vintages often share one.
alter table product add column barcode text;

-- An unknown alcohol content is stored as 0 with this mark, because the version before cannot read a
-- null during a rolling update. The mark counts only while abv is 0, since that version does not clear it.
alter table product add column abv_unknown boolean not null default false;
