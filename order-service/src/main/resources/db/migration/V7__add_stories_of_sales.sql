-- The merchant's text and picture for a sale. They are not in its row, which each entry reads.
create table sale_story (
    offer_id uuid not null,
    words    jsonb, -- by language
    picture  text,  -- the name of a shop_picture
    constraint sale_story_pkey primary key (offer_id),
    constraint sale_story_offer foreign key (offer_id) references sale (id) on delete cascade
);
