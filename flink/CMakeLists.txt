# SPDX-License-Identifier: GPL-3.0-or-later
recoup_room(flink_hazards hazards)
target_link_libraries(flink_hazards PUBLIC scenarios)
target_compile_definitions(flink_hazards PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
recoup_folder(flink logs eventlog)
target_link_libraries(flink PUBLIC flink_hazards importers PRIVATE recoup_jansson)
