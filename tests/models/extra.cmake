# SPDX-License-Identifier: GPL-3.0-or-later
#
# Combinations of faults that once caused an abort or an unexplained invariant violation.
add_test(NAME models.combined_faults COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/models/test_combined_faults.py $<TARGET_FILE:recoup>)
# Its worlds come from the generator of `recoup fuzz`.
target_link_libraries(models_test_properties PRIVATE campaigns)
add_test(NAME models.signals_and_pauses COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/models/test_signals_and_pauses.py $<TARGET_FILE:recoup>)
add_test(NAME models.storage_faults COMMAND ${CMAKE_COMMAND} -E env RECOUP=$<TARGET_FILE:recoup>
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/models/test_storage_faults.py)
add_test(NAME models.storage_clients COMMAND ${CMAKE_COMMAND} -E env RECOUP=$<TARGET_FILE:recoup>
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/models/test_storage_clients.py)
add_test(NAME models.leadership COMMAND ${CMAKE_COMMAND} -E env RECOUP=$<TARGET_FILE:recoup>
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/models/test_leadership.py)
add_test(NAME models.engine COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/models/test_engine.py $<TARGET_FILE:recoup>)
