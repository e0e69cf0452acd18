-- The titles of the wine, for the mails of a sale. They come with its allotment, so sales that got
-- their units earlier have none, and their mails have the name of the sale.
alter table sale add column wine_title text, add column wine_title_ko text;
