-- Wines, photos, prices, vocabulary and the search index. The title and family of a wine and the hash
-- of a photo are generated again.

insert into product (
    id, name, producer, type, country, region, grapes, vintage, non_vintage, bottle_ml, pack_size, lwin, sku,
    barcode, abv, price, status, featured, for_sale, description, tasting_note, pairings, allergens,
    ingredients, energy_kj, energy_kcal, carbohydrate, sugars, scores, translations, reorder_point,
    reorder_quantity, advertised, ad_manager_email, stock_manager_email, created_at, updated_at,
    announced_pack_size, pack_size_version, search_text, search_description, sort_name, sort_names, searchable_at)
select
    id, name, producer, type, country, region, grapes, vintage, non_vintage, bottle_ml, pack_size, lwin, sku,
    barcode, abv, price, status, featured, for_sale, description, tasting_note, pairings, allergens,
    ingredients, energy_kj, energy_kcal, carbohydrate, sugars, scores, translations, reorder_point,
    reorder_quantity, advertised, ad_manager_email, stock_manager_email, created_at, updated_at,
    announced_pack_size, pack_size_version, search_text, search_description, sort_name, sort_names, searchable_at
from format_1.product;

insert into product_photo (id, product_id, position, type, content, is_resized, small, medium, large)
select id, product_id, position, type, content, is_resized, small, medium, large
from format_1.product_photo;

insert into former_price (product_id, ended_at, price, established)
select product_id, ended_at, price, established
from format_1.former_price;

insert into price_change (id, rule, created_at, created_by, applied_at, applied_by, undone_at, undone_by)
select id, rule, created_at, created_by, applied_at, applied_by, undone_at, undone_by
from format_1.price_change;

insert into price_change_line (
    change_id, product_id, position, title, bottle_ml, pack_size, old_price, new_price, outcome)
select change_id, product_id, position, title, bottle_ml, pack_size, old_price, new_price, outcome
from format_1.price_change_line;

insert into own_term (id, kind, names, others, under)
select id, kind, names, others, under
from format_1.own_term;

insert into search_term (product_id, term, weight)
select product_id, term, weight
from format_1.search_term;

-- Nothing refers to the ids of the dictionary.
insert into search_dictionary (term)
select term
from format_1.search_dictionary;

-- Nothing read suspended_at.
insert into ad_suspension (product_id, available_since)
select product_id, back_since
from format_1.ad_suspension;
