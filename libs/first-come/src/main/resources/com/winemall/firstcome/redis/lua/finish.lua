-- Ends a rebuild: the pool gets the state and the items that it has in PostgreSQL.
local epoch, state, writer, limit = ARGV[1], ARGV[2], ARGV[3], tonumber(ARGV[4])
local current_state, current_epoch = unpack(redis.call('HMGET', POOL, 'state', 'epoch'))
if current_state ~= 'REBUILDING' or current_epoch ~= epoch then
  return { 'DONE', {} }
end
sync_items(5)
return { 'DONE', sync_state(state, writer, limit) }
