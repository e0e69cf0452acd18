-- Scans PEOPLE or RESULTS for the admissions that PostgreSQL has reported as stored. Returns the next cursor,
-- and each admission with its person.
local of_people, cursor, limit = ARGV[1] == 'people', ARGV[2], ARGV[3]
local page = redis.call('HSCAN', of_people and PEOPLE or RESULTS, cursor, 'COUNT', limit)
local found = {}
for i = 1, #page[2], 2 do
  local person, packed = string.match(page[2][i], '^[^|:]*'), page[2][i + 1]
  local admission = unpack_admission(packed)
  local is_confirmed
  if of_people then
    is_confirmed = string.match(admission.state, '%u') and admission.quantity ~= '0'
  else
    -- PEOPLE has only a person's last admission. A stored result adds those that have ended before it.
    is_confirmed = redis.call('HEXISTS', ENDED, admission.ticket) == 1
  end
  if is_confirmed then
    found[#found + 1] = { person, packed }
  end
end
return { page[1], found }
