"""Writes the sample workbooks of this folder with two libraries that share no code with the importer."""
from datetime import date, time
from pathlib import Path

import openpyxl
import xlsxwriter

folder = Path(__file__).parent

with xlsxwriter.Workbook(folder / "phones.xlsx") as book:
    book.add_worksheet("填表说明").write(0, 0, "请各科室于周五前填报")
    sheet = book.add_worksheet("话机")
    sheet.merge_range("A1:G1", "示范医院话机登记表")
    sheet.write_row("A3", ["序号", "分机号（必填）", "安装位置", "MAC地址", "品牌", "所属科室", "是否允许外呼"])
    sheet.merge_range("F4:F33", "总机")
    for n in range(1, 31):
        cells = [n, 8100 + n, f"门诊楼{n}号位", f"02-5E-C0-12-34-{n:02X}", "亿联" if n <= 20 else "方位"]
        sheet.write_row(2 + n, 0, cells)
        sheet.write(2 + n, 6, "是" if n < 30 else "否")
    sheet.write_column("A34", range(31, 41))

book = openpyxl.Workbook()
book.active.append(["手机号", "姓名", "日期", "时间"])
book.active.append([13911113001, "测甲", date(2099, 1, 2), time(9, 30)])
book.active["C2"].number_format = 'yyyy"年"m"月"d"日";@'
book.save(folder / "recipients.xlsx")
