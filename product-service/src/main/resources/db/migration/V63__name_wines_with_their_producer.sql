-- Whether the words of a producer's name are part of the wine's name, as in "Château Margaux".
create function names_producer(name text, producer text) returns boolean
    language sql immutable
    return strpos(' ' || lower(name) || ' ', ' ' || lower(producer) || ' ') > 0;

-- The title by which pages, orders, mails and files name a wine: "Gaja Barbaresco 2019, 6 × 1.5 L".
-- It always contains the producer and the name, but does not repeat what they share: "Bodegas Muga"
-- and "Muga Rosado" give "Bodegas Muga Rosado". A name that has its year does not get it twice, and
-- one bottle of 750 ml has no size.
create function wine_title(producer text, name text, vintage integer, bottle_ml integer, pack_size integer)
    returns text
    language sql immutable
    return case when producer is null or names_producer(name, producer) then name
                else replace(regexp_replace(producer || E'\n' || name, '(^| )(.+)\n\2( |$)', '\1\2\3', 'i'),
                             E'\n', ' ') end
        || case when vintage is null or strpos(name, vintage::text) > 0 then ''
                else ' ' || vintage::text end
        || case when bottle_ml = 750 and pack_size = 1 then ''
                else ', ' || case when pack_size > 1 then pack_size::text || ' × ' else '' end
                          || case when bottle_ml < 1000 then bottle_ml::text || ' ml'
                                  else trim_scale(bottle_ml / 1000.0)::text || ' L' end end;

-- If only one of the Korean texts was entered, the producer and the name are in different scripts.
-- The label's texts then tell whether the name includes the producer.
alter table product
    drop column title,
    add column title text not null generated always as (
        wine_title(producer, name, vintage, bottle_ml, pack_size)) stored,
    add column title_ko text not null generated always as (
        wine_title(case when (name_ko is null) <> (producer_ko is null) and names_producer(name, producer)
                        then null else coalesce(producer_ko, producer) end,
                   coalesce(name_ko, name), vintage, bottle_ml, pack_size)) stored;

-- Absent in the holds of earlier versions.
alter table stock_hold add column name_ko text;
