create table bottle (id bigint primary key, colour text not null, timeout text);
