select count(*) || ' flasks are open' from flask where is_open having count(*) > 0
