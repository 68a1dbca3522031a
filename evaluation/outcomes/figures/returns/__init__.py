"""The return (述职评议情况统计表) that an office sends up for a year: what it says, its workbook and its way in."""
