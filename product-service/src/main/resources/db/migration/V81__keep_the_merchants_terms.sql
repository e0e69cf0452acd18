-- The terms that the merchant has added to the built-in lists, or has translated differently.
create table own_term (
    id     uuid primary key,
    kind   text   not null,
    en     text   not null,
    ko     text   not null,
    others text[] not null,
    under  text, -- the English name of the larger region, or of the same grape's usual name
    constraint own_term_kind_is_known check (kind in ('COUNTRY', 'REGION', 'GRAPE', 'FOOD', 'CRITIC'))
);
