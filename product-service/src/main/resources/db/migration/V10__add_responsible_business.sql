alter table product add column responsible_business text;
