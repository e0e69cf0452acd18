-- Returns what the person has, without a change. Redis knows only the last ticket of a person. If that one
-- has ended, the result is OLDER, and PostgreSQL knows the earlier ones.
local state = field('state')
if not state or state == 'REBUILDING' or is_outdated(field('run')) then
  return { 'NOT_READY' }
end
local person, lot = ARGV[1], ARGV[2]
if state ~= 'CLOSED' and redis.call('ZSCORE', LOTS, lot) then
  return { 'IN_LOTTERY' }
end
local admission = admission_of(person)
if not admission then
  local slot = slot_of(person)
  return slot and { queued(slot, now) } or { 'NOT_ENTERED' }
end
if admission.state == 'W' or admission.state == 'w' then
  local rank = redis.call('ZRANK', QUEUE, person)
  if not rank then
    return { admission.sold == '0' and 'NOT_ENTERED' or 'OLDER' }
  end
  return { admission.state == 'W' and 'WAITING' or 'UNWRITTEN', rank + 1 }
end
if admission.quantity == '0' then
  return { 'OLDER' }
end
return { admission.state == 'h' and 'UNWRITTEN' or 'SAME', pack(admission) }
