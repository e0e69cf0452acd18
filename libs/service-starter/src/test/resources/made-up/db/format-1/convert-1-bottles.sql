insert into bottle (id, colour) select id, lower(tint::text) from format_1.flask;
